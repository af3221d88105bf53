// SPDX-License-Identifier: GPL-3.0-or-later
package recoup.lockstep;

/** A step that the replay cannot take. The message is a key that driver.py explains. */
final class Unsupported extends RuntimeException {
    private static final long serialVersionUID = 1;

    Unsupported(String what) {
        super(what);
    }
}
