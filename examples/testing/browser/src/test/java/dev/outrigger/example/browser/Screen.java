package dev.outrigger.example.browser;

/** The size and the colours of a screen, such as {@code 360x740-dark}. */
public record Screen(int width, int height, boolean dark) {

    public static final Screen DESKTOP = new Screen(1_400, 900, false);
    public static final Screen PHONE = new Screen(360, 740, false);

    @Override
    public String toString() {
        return width + "x" + height + (dark ? "-dark" : "-light");
    }
}
