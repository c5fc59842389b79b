/** The cluster, as the work of features sees it from the background loop. */
@NullMarked
package io.lograft.broker.background;

import org.jspecify.annotations.NullMarked;
