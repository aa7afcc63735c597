/// Tests on a whole server: lessons, quizzes and search.
@NullMarked
package dev.faultline.server.lesson;

import org.jspecify.annotations.NullMarked;
