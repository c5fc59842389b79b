/** A cluster's verdict on itself: a pure function of what it says, with the reasons and the next command for each. */
package io.lograft.console.health;
