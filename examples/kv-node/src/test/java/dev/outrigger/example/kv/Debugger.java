package dev.outrigger.example.kv;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.jdi.Bootstrap;
import com.sun.jdi.Method;
import com.sun.jdi.VMDisconnectedException;
import com.sun.jdi.VirtualMachine;
import com.sun.jdi.connect.AttachingConnector;
import com.sun.jdi.connect.Connector;
import com.sun.jdi.connect.IllegalConnectorArgumentsException;
import com.sun.jdi.event.BreakpointEvent;
import com.sun.jdi.event.EventSet;
import com.sun.jdi.request.BreakpointRequest;
import com.sun.jdi.request.EventRequest;
import dev.outrigger.testing.Timeouts;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A debugger that makes calls of another process hang. Their threads continue when it is closed. */
final class Debugger implements AutoCloseable {

    /** Lets a process listen for a debugger, on a free port, which it prints. */
    static final String OPTION = "-agentlib:jdwp=transport=dt_socket,server=y,suspend=n,address=127.0.0.1:0";

    private static final Pattern PORT = Pattern.compile("dt_socket at address: (\\d+)");

    private final VirtualMachine machine;

    private Debugger(VirtualMachine machine) {
        this.machine = machine;
    }

    /** Connects to a node that was started with {@link #OPTION}. */
    static Debugger attach(NodeProcess node) throws IOException {
        Matcher port = PORT.matcher(node.log());
        assertThat(port.find()).as(node.log()).isTrue();
        AttachingConnector connector = Bootstrap.virtualMachineManager().attachingConnectors().stream()
                .filter(candidate -> candidate.transport().name().equals("dt_socket"))
                .findFirst()
                .orElseThrow();
        Map<String, Connector.Argument> arguments = connector.defaultArguments();
        arguments.get("hostname").setValue("127.0.0.1");
        arguments.get("port").setValue(port.group(1));
        try {
            return new Debugger(connector.attach(arguments));
        } catch (IllegalConnectorArgumentsException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Stops each thread that enters a method of a loaded class. Other threads continue. */
    void hangIn(Class<?> type, String method) {
        BreakpointRequest entry = entry(type.getName(), method);
        entry.setSuspendPolicy(EventRequest.SUSPEND_EVENT_THREAD);
        entry.enable();
    }

    /** Starts an action, and returns when a method of a loaded class has been entered so many times. All threads stand still then. */
    void stopAllAt(String type, String method, int calls, Runnable action) throws InterruptedException {
        BreakpointRequest entry = entry(type, method);
        entry.setSuspendPolicy(EventRequest.SUSPEND_ALL);
        entry.addCountFilter(calls);
        entry.enable();
        action.run();
        EventSet events;
        do {
            events = machine.eventQueue().remove(Timeouts.WAIT_MILLIS);
            assertThat(events).as("call %d of %s.%s", calls, type, method).isNotNull();
        } while (events.stream().noneMatch(BreakpointEvent.class::isInstance));
    }

    private BreakpointRequest entry(String type, String method) {
        List<Method> methods = machine.classesByName(type).stream()
                .flatMap(loaded -> loaded.methodsByName(method).stream())
                .toList();
        assertThat(methods).as("%s.%s in the loaded classes", type, method).isNotEmpty();
        return machine.eventRequestManager()
                .createBreakpointRequest(methods.get(0).location());
    }

    @Override
    public void close() {
        try {
            machine.dispose();
        } catch (VMDisconnectedException e) {
            // The process has ended.
        }
    }
}
