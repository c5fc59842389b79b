/** Partition reassignment: plans, throttles, progress and rollback plans. */
package io.lograft.cli.reassign;
