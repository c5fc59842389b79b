/** The list of features, and what a real node gives them. */
@NullMarked
package io.lograft.server.feature;

import org.jspecify.annotations.NullMarked;
