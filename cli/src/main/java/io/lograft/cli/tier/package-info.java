/** The commands of tiered storage. */
@NullMarked
package io.lograft.cli.tier;

import org.jspecify.annotations.NullMarked;
