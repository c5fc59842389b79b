/** Scenarios with failing or misbehaving consumer group members. */
package io.lograft.torture.scenario.group;
