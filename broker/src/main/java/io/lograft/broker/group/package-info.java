/** Requests to group coordinators. */
@NullMarked
package io.lograft.broker.group;

import org.jspecify.annotations.NullMarked;
