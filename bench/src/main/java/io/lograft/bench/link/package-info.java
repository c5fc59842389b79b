/** Cluster links beside MirrorMaker 2. */
@NullMarked
package io.lograft.bench.link;

import org.jspecify.annotations.NullMarked;
