/// Cache admission: a policy may reject a new key, and is graded by its hit ratio and its memory
/// use.
///
/// The model has one cache as the only node, sequential requests, and entries of equal size.
///
/// ## Design
///
/// - **No particular algorithm is required.** A trace is scored as (hits − LRU hits) ÷ (optimal
///   hits − LRU hits), where the optimum is Belady's. Each family has a minimum score that every
///   one of its traces must reach. The minimums are at least 16 points below the worst result of
///   W-TinyLFU, S3-FIFO, SIEVE, ARC and segmented LRU on 200 traces per family. Some are negative,
///   because a fixed window can lose to LRU. `AdmissionTableTest` checks the lesson's table against
///   real runs.
/// - **There is no minimum for the mean over all families.** Such a verdict could not name the kind
///   of trace that failed, and one good family would hide a missing feature.
/// - **Traces are generated from seeds,** so that no verdict depends on a download. Each begins by
///   filling the cache with keys that never recur. Otherwise the first keys would tend to be the
///   popular ones, and a policy that admits nothing would do about as well as LRU.
/// - **A whole trace is one operation.** The minimums were measured on whole traces at their own
///   capacity, and do not apply to parts. The shrinker can therefore remove nothing, a link stays
///   short, and a verdict shows the hits of the policy, LRU and the optimum per segment. The small
///   families and the fuzzer check only safety, and their failures shrink to a few requests.
/// - **Retained memory is measured.** The meter counts allocation only, so the engine measures
///   everything that is reachable from the policy, at its start and after every 2,000 requests. The
///   bound is 32 KiB plus 1 KiB per entry. That allows ghost entries in Java collections, and exact
///   counts that are halved and dropped, but not a counter for every key. A bound of 16 bytes per
///   entry would be less than one entry of a `LinkedHashSet`, and a size that the policy declares
///   could be false.
/// - **One callback chooses the key that stays out:** a victim or the new key. Separate calls for
///   admission and eviction would not fit W-TinyLFU, whose candidate is not the new key.
///
/// ## Limits
///
/// - Entry sizes, expiry, deletes, values, miss costs and threads are not modelled.
/// - A mistake that costs few hits on all these traces passes, such as breaking ties in favour of
///   the candidate, or counting only misses. The task allows such a policy.
/// - Memory that is retained only between two measurements is not seen.
/// - Outside a runner, the size of JDK collections is estimated from their contents, so the figure
///   in a downloaded project can differ from the server's.
/// - No scenario attacks a policy's own hash function.
///
/// Source: G. Einziger, R. Friedman and B. Manes, *TinyLFU: a highly efficient cache admission
/// policy* (arXiv 1512.00727).
@NullMarked
package dev.faultline.engine.cache.admission;

import org.jspecify.annotations.NullMarked;
