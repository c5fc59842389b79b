package io.lograft.security;

import io.lograft.base.Peer;
import io.lograft.base.text.Values;
import java.util.Optional;

/** Which names a user with a password may have. Pure. */
public final class UserNames {
    private static final int LENGTH_MAX = 255;

    private UserNames() {}

    /** Empty if the name is allowed. */
    public static Optional<String> problem(String name) {
        boolean allowed = !name.isEmpty()
                && name.length() <= LENGTH_MAX
                && name.chars().noneMatch(c -> Character.isISOControl(c) || c == ':')
                && name.equals(name.strip())
                && !name.equals("*")
                && !name.equalsIgnoreCase(Peer.ANONYMOUS);
        return allowed
                ? Optional.empty()
                : Optional.of(
                        Values.shown(name) + " is not a user name; use 1 to " + LENGTH_MAX
                                + " characters without colons, control characters or outer spaces, and neither * nor anonymous");
    }
}
