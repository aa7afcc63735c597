/// What the `Spec.java` of a Spring exercise is written against. A spec only declares, and none of
/// its code runs during a run.
@NullMarked
package dev.faultline.engine.spring.spec;

import org.jspecify.annotations.NullMarked;
