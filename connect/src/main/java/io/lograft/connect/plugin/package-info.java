/** Installs connector plugins from Maven repositories and archives. */
@NullMarked
package io.lograft.connect.plugin;

import org.jspecify.annotations.NullMarked;
