package dev.outrigger.backup.simulator;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Reduces the choices of a history that fails to a short history that fails, too. */
public final class HistoryReduction {

    private final Predicate<List<List<Integer>>> fails;
    private List<List<Integer>> steps;

    private HistoryReduction(List<List<Integer>> steps, Predicate<List<List<Integer>>> fails) {
        this.steps = steps;
        this.fails = fails;
    }

    /**
     * Removes steps and replaces choices by zero, as long as that is possible. The first step stays.
     *
     * @param fails repeats a history, and tells whether it fails in the same way
     */
    public static List<List<Integer>> reduce(List<List<Integer>> steps, Predicate<List<List<Integer>>> fails) {
        HistoryReduction reduction = new HistoryReduction(steps, fails);
        boolean reduced = true;
        while (reduced) {
            reduced = reduction.removeSteps() | reduction.simplifyChoices();
        }
        return reduction.steps;
    }

    private boolean removeSteps() {
        int before = steps.size();
        for (int count = before / 2; count > 0; count /= 2) {
            for (int from = steps.size() - count; from > 0; from -= count) {
                List<List<Integer>> shorter = new ArrayList<>(steps);
                shorter.subList(from, from + count).clear();
                replaceIfFailing(shorter);
            }
        }
        return steps.size() < before;
    }

    private boolean simplifyChoices() {
        boolean simplified = false;
        for (int step = 0; step < steps.size(); step++) {
            for (int choice = 0; choice < steps.get(step).size(); choice++) {
                if (steps.get(step).get(choice) > 0) {
                    List<Integer> simpler = new ArrayList<>(steps.get(step));
                    simpler.set(choice, 0);
                    List<List<Integer>> changed = new ArrayList<>(steps);
                    changed.set(step, simpler);
                    simplified |= replaceIfFailing(changed);
                }
            }
        }
        return simplified;
    }

    private boolean replaceIfFailing(List<List<Integer>> candidate) {
        boolean failing = fails.test(candidate);
        if (failing) {
            steps = candidate;
        }
        return failing;
    }
}
