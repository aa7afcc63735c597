/// The model checker: a breadth-first search of all interleavings of a small system.
///
/// *Modelled:* message and timer order, message loss and duplication, crashes between events and at
/// every I/O step, and the loss of unsynced writes. *Not modelled:* durations (the clock does not
/// advance), randomness (each node draws the same numbers in every interleaving), and torn puts. If
/// a program uses the clock or random numbers, the result says that the search was incomplete.
///
/// Nodes share nothing, so a program runs only per *local* state and event, and global states are
/// composed from the results. Local states are compared by their full encoding, not by a hash, so
/// there are no collisions.
///
/// Sources: G. Holzmann, *The Spin Model Checker* (2004), for stateful search; R. Guerraoui and M.
/// Yabandeh, *Model Checking a Networked System Without the Network* (NSDI 2011), for local states.
@NullMarked
package dev.faultline.sim.search;

import org.jspecify.annotations.NullMarked;
