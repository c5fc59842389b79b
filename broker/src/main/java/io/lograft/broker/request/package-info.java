/** The chain that every request passes: authorize, quota, budget, execute, audit. Knows no particular request. */
@NullMarked
package io.lograft.broker.request;

import org.jspecify.annotations.NullMarked;
