/** Cluster links: copies of another cluster's topics, with its offsets. See docs/design/links.md. All state is owned by one loop. */
@NullMarked
package io.lograft.features.links.copy;

import org.jspecify.annotations.NullMarked;
