/// A round-based model of one update spreading among a thousand nodes, with the equation that
/// predicts it. It does not use the simulator, whose runs have at most 64 nodes. A lesson embeds
/// its panel with `:::epidemic`.
///
/// In each round all nodes call concurrently, and act on what they knew when the round began. Any
/// node may call any other, and a call succeeds or is lost as a whole. A request simulates at most
/// 200,000 calls and stores nothing.
///
/// ## Link format
///
/// `/en/epidemic?news=certificate&way=push-pull&keep=15&away=20&round=24`
///
/// An omitted parameter takes its value from the preset that `preset` names, by default `once`.
///
/// - `news`: `update`, `removal` or `certificate`.
/// - `way`: `push`, `pull`, `push-pull`, `rumour` (feedback and counter) or `blind` (blind and
///   coin).
/// - `fan-out` and `k`: 1 to 5.
/// - `loss`: 0 to 80 per cent. `churn`: 0 to 50 per cent.
/// - `keep`, `away` and `round`: a number of rounds up to 40. `keep` is at least 1.
/// - `run`: the seed, 1 to 50.
///
/// Source: A. Demers et al., *Epidemic Algorithms for Replicated Database Maintenance* (Xerox PARC
/// CSL-89-1), sections 1.3, 1.4 and 2. The model is tested against the paper's tables 1 and 2 and
/// against the equation. Fan-out, loss and churn are our additions.
@NullMarked
package dev.faultline.engine.gossip.epidemic;

import org.jspecify.annotations.NullMarked;
