/** What cluster links and tiered storage share for their work in the background. */
@NullMarked
package io.lograft.broker.background;

import org.jspecify.annotations.NullMarked;
