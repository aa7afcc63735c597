/// What a strategy's instrumented classes need at run time: their loader, budgets and probes.
@NullMarked
package dev.faultline.sim.metering;

import org.jspecify.annotations.NullMarked;
