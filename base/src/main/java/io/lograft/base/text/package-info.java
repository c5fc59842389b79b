/**
 * Reads text as people write it: the encodings and syntax of config, profile, plan and offsets files, and sizes,
 * durations and dates. Uses only the JDK. Files are opened by {@code io.lograft.base.real.TextFiles}.
 */
@NullMarked
package io.lograft.base.text;

import org.jspecify.annotations.NullMarked;
