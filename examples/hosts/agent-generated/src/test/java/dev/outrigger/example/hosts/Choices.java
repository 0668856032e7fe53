package dev.outrigger.example.hosts;

import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The random choices of one seed, which are the same in the test and in the product. */
final class Choices {

    private final SplittableRandom random;

    Choices(long seed) {
        random = new SplittableRandom(seed);
    }

    long seed() {
        return random.nextLong();
    }

    boolean oneIn(int times) {
        return random.nextInt(times) == 0;
    }

    /** Returns a number from the lowest to the highest, both included. */
    int between(int lowest, int highest) {
        return random.nextInt(lowest, highest + 1);
    }

    <T> T of(List<T> options) {
        return options.get(random.nextInt(options.size()));
    }

    String of(String... options) {
        return of(List.of(options));
    }

    <T> List<T> some(int fewest, int most, Supplier<T> each) {
        return Stream.generate(each).limit(between(fewest, most)).toList();
    }
}
