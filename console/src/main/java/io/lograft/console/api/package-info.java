/** The console's JSON API, apart from HTTP. It reaches the cluster only through the caller's {@link io.lograft.console.api.Access}, and
 * runs on one loop. */
@NullMarked
package io.lograft.console.api;

import org.jspecify.annotations.NullMarked;
