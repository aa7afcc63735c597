/// The role `jwt-verifier`: validation of signed JSON Web Tokens (RFC 7515, 7519 and 8725).
///
/// The tokens of `SignedToken`, which are all that the presets use, have real RS256 signatures that
/// the JDK verifies. RSA is too slow for generated claims and headers, so those tokens have a
/// simulated signature, which behaves alike in the API. All properties are safety properties of one
/// response, so they hold for any subset of a plan.
///
/// The parser reads flat JSON objects without escapes. Encryption, `typ`, `crit` and revocation are
/// not modelled, and a key download takes no time. Presets add the issuer's token endpoint and a
/// forum that does not verify signatures.
@NullMarked
package dev.faultline.engine.web.jwt;

import org.jspecify.annotations.NullMarked;
