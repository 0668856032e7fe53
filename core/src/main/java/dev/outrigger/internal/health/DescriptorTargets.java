package dev.outrigger.internal.health;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Tells what most file descriptors of a process on Linux refer to. It needs no descriptor itself, and touches none of the files. */
final class DescriptorTargets {

    private static final int MAX_SAMPLES = 500;

    private final Path links;

    /** @param links has a symbolic link for each descriptor, as {@code /proc/self/fd} has */
    DescriptorTargets(Path links) {
        this.links = links;
    }

    /**
     * Returns a sentence about the largest group, or nothing if the system does not tell.
     *
     * @param open how many are open. The system always gives out the lowest free number, so most of the numbers below this one are in use
     */
    Optional<String> describe(long open) {
        Map<String, Integer> counts = new HashMap<>();
        Map<String, String> examples = new HashMap<>();
        String largest = null;
        int samples = 0;
        for (long number = 0; number < open; number += open / MAX_SAMPLES + 1) {
            try {
                Path target = Files.readSymbolicLink(links.resolve(Long.toString(number)));
                String group = groupOf(target);
                int count = counts.getOrDefault(group, 0) + 1;
                counts.put(group, count);
                examples.put(group, target.isAbsolute() ? ", such as " + target : "");
                largest = count > counts.getOrDefault(largest, 0) ? group : largest;
                samples++;
            } catch (IOException e) {
                // This number is free, or the system has no such links.
            } catch (SecurityException e) {
                return Optional.empty();
            }
        }
        return largest == null
                ? Optional.empty()
                : Optional.of("About " + 100 * counts.getOrDefault(largest, 0) / samples + "% of the open ones are "
                        + largest + examples.get(largest) + ".");
    }

    /** What is no file has a target such as {@code socket:[123]} or {@code anon_inode:[eventpoll]}. */
    private static String groupOf(Path target) {
        if (target.isAbsolute()) {
            Path directory = target.getParent();
            return "files in " + (directory == null ? target : directory);
        }
        String name = target.toString();
        if (name.startsWith("socket:")) {
            return "sockets";
        }
        return name.startsWith("pipe:") ? "pipes" : name;
    }
}
