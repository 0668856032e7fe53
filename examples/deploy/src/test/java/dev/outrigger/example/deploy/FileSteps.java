package dev.outrigger.example.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.jdi.Bootstrap;
import com.sun.jdi.ReferenceType;
import com.sun.jdi.VirtualMachine;
import com.sun.jdi.connect.AttachingConnector;
import com.sun.jdi.connect.Connector;
import com.sun.jdi.connect.IllegalConnectorArgumentsException;
import com.sun.jdi.event.BreakpointEvent;
import com.sun.jdi.event.ClassPrepareEvent;
import com.sun.jdi.event.Event;
import com.sun.jdi.event.EventSet;
import com.sun.jdi.event.VMDeathEvent;
import com.sun.jdi.request.ClassPrepareRequest;
import dev.outrigger.testing.Running;
import dev.outrigger.testing.Timeouts;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Follows the steps by which another JVM changes files, as its debugger. A timer could not hit the moment between two renames, which lasts
 * for microseconds.
 */
final class FileSteps {

    /** Lets a JVM wait for a debugger, on a free port, which it prints. */
    static final String OPTION = "-agentlib:jdwp=transport=dt_socket,server=y,suspend=y,address=127.0.0.1:0";

    private static final Pattern PORT = Pattern.compile("dt_socket at address: (\\d+)\n");
    private static final Map<String, List<String>> METHODS = Map.of(
            "java.nio.file.Files", List.of("createDirectory", "move", "delete", "deleteIfExists"),
            "sun.nio.ch.FileChannelImpl", List.of("write", "force"));

    private FileSteps() {}

    /** The nth call of a method, from 1. */
    record Step(String method, long call) {}

    /**
     * Lets a process run that was started with {@link #OPTION}, and returns its steps.
     *
     * @param isLast selects the step before which the process gets SIGKILL
     */
    static List<Step> follow(Running process, Predicate<Step> isLast) throws IOException, InterruptedException {
        VirtualMachine machine = attach(process);
        for (String type : METHODS.keySet()) {
            machine.classesByName(type).forEach(FileSteps::watch);
            ClassPrepareRequest loading = machine.eventRequestManager().createClassPrepareRequest();
            loading.addClassFilter(type);
            loading.enable();
        }
        List<Step> steps = new ArrayList<>();
        while (true) {
            EventSet events = machine.eventQueue().remove(Timeouts.WAIT_MILLIS);
            assertThat((Object) events).as(process::output).isNotNull();
            for (Event event : events) {
                if (event instanceof VMDeathEvent) {
                    return steps;
                } else if (event instanceof ClassPrepareEvent loaded) {
                    watch(loaded.referenceType());
                } else if (event instanceof BreakpointEvent entry) {
                    String method = entry.location().method().name();
                    Step step = new Step(
                            method,
                            1
                                    + steps.stream()
                                            .map(Step::method)
                                            .filter(method::equals)
                                            .count());
                    steps.add(step);
                    if (isLast.test(step)) {
                        process.kill();
                        return steps;
                    }
                }
            }
            events.resume();
        }
    }

    private static VirtualMachine attach(Running process) throws IOException {
        Matcher port = await().until(() -> PORT.matcher(process.output()), Matcher::find);
        AttachingConnector connector = Bootstrap.virtualMachineManager().attachingConnectors().stream()
                .filter(candidate -> candidate.transport().name().equals("dt_socket"))
                .findFirst()
                .orElseThrow();
        Map<String, Connector.Argument> arguments = connector.defaultArguments();
        arguments.get("hostname").setValue("127.0.0.1");
        arguments.get("port").setValue(port.group(1));
        try {
            return connector.attach(arguments);
        } catch (IllegalConnectorArgumentsException e) {
            throw new IllegalStateException(e);
        }
    }

    private static void watch(ReferenceType type) {
        METHODS.get(type.name()).stream()
                .flatMap(name -> type.methodsByName(name).stream())
                .filter(method -> method.declaringType().equals(type))
                .forEach(method -> type.virtualMachine()
                        .eventRequestManager()
                        .createBreakpointRequest(method.location())
                        .enable());
    }
}
