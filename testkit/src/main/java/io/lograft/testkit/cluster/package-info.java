/** A cluster of real node processes that can be killed, stopped and continued. */
package io.lograft.testkit.cluster;
