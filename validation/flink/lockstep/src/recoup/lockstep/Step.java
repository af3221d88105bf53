// SPDX-License-Identifier: GPL-3.0-or-later
package recoup.lockstep;

import java.util.HashMap;
import java.util.Map;

/** One line of the file that {@code recoup run --steps} writes: TIME_NS KIND KEY=VALUE ... */
record Step(long timeNs, String kind, Map<String, String> values) {
    static Step parse(String line) {
        String[] words = line.split(" ");
        Map<String, String> values = new HashMap<>();
        for (int i = 2; i < words.length; i++) {
            int equals = words[i].indexOf('=');
            values.put(words[i].substring(0, equals), words[i].substring(equals + 1));
        }
        return new Step(Long.parseLong(words[0]), words[1], values);
    }

    String text(String key) {
        String value = values.get(key);
        if (value == null) {
            throw new IllegalArgumentException("the step '" + kind + "' has no " + key);
        }
        return value;
    }

    long number(String key) {
        return Long.parseLong(text(key));
    }

    int index(String key) {
        return Integer.parseInt(text(key));
    }

    boolean flag(String key) {
        return number(key) != 0;
    }
}
