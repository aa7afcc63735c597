/// The learner API that all custom exercises share. Each exercise adds its own package `api`.
@NullMarked
package dev.faultline.custom.api;

import org.jspecify.annotations.NullMarked;
