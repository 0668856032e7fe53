package dev.outrigger.backup.simulator;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * Makes the choices that decide a history: at random, or as another history has made them. They are recorded for each step, so a history can be
 * repeated without some of its steps. Zero stands for the simplest choice. Used by one thread at a time.
 */
public final class Choices {

    private final Random random;
    private final List<List<Integer>> repeated;
    private final List<List<Integer>> steps = new ArrayList<>();

    private Choices(Random random, List<List<Integer>> repeated) {
        this.random = random;
        this.repeated = repeated;
    }

    /** Makes random choices. */
    public static Choices of(long seed) {
        return new Choices(new Random(seed), List.of());
    }

    /** Makes the same choices again. Chooses zero where nothing was recorded. */
    public static Choices repeat(List<List<Integer>> steps) {
        return new Choices(new Random(0), steps);
    }

    /** Returns all choices so far, for each step. */
    public List<List<Integer>> steps() {
        return steps;
    }

    /**
     * Begins the next step.
     *
     * @param more whether a random history has another step
     * @return whether this one has
     */
    public boolean beginStep(boolean more) {
        boolean begun = repeated.isEmpty() ? more : steps.size() < repeated.size();
        if (begun) {
            steps.add(new ArrayList<>());
        }
        return begun;
    }

    /** Chooses a number from 0. */
    public int next(int bound) {
        List<Integer> step = steps.get(steps.size() - 1);
        int choice = repeated.isEmpty() ? random.nextInt(bound) : Math.min(bound - 1, recorded(step.size()));
        step.add(choice);
        return choice;
    }

    private int recorded(int position) {
        List<Integer> step = repeated.get(steps.size() - 1);
        return position < step.size() ? step.get(position) : 0;
    }

    /** Returns true once in so many times. */
    public boolean oneIn(int times) {
        return next(times) == times - 1;
    }

    public <T> T pick(List<T> from) {
        return from.get(next(from.size()));
    }
}
