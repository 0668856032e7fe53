package dev.outrigger.backup.internal.host;

/** A source or target that has a {@link TableLayout}. A class, since the methods of an interface would be public API of its subclasses. */
public abstract class TableLayoutOwner {

    final TableLayout layout;

    protected TableLayoutOwner(TableLayout layout) {
        this.layout = layout;
    }
}
