/// Takes a submission from the HTTP request to a stored verdict: table, fair queue, workers and
/// progress.
@NullMarked
package dev.faultline.submission;

import org.jspecify.annotations.NullMarked;
