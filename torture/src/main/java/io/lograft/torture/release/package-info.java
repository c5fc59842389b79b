/** {@code torture/release-check}: runs the steps of a plan, each as a child process, and remembers which have passed. */
@NullMarked
package io.lograft.torture.release;

import org.jspecify.annotations.NullMarked;
