/** Requests that describe or change topics, configs and the cluster. */
@NullMarked
package io.lograft.broker.admin;

import org.jspecify.annotations.NullMarked;
