package io.lograft.base.real;

import io.lograft.base.Address;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a program on this machine meets that connects to an address.
 *
 * @param resolved the IP addresses that its host stands for here; none if it does not resolve
 * @param problem why nobody answers there, for example {@code it refuses connections}; empty if somebody does
 */
public record AddressProbe(Address address, List<String> resolved, String problem) {
    /** Resolves the host and opens a connection, which is closed at once. Blocks, for the resolver as long as that takes. */
    public static AddressProbe of(Address address, int timeoutMs) {
        List<String> resolved = List.of();
        try (Socket socket = new Socket()) {
            resolved = Stream.of(InetAddress.getAllByName(address.host()))
                    .map(InetAddress::getHostAddress)
                    .toList();
            socket.connect(new InetSocketAddress(address.host(), address.port()), timeoutMs);
            return new AddressProbe(address, resolved, "");
        } catch (UnknownHostException nameless) {
            return new AddressProbe(address, resolved, "the name " + address.host() + " does not resolve");
        } catch (SocketTimeoutException silent) {
            return new AddressProbe(address, resolved, "no response within " + timeoutMs + " ms");
        } catch (ConnectException refused) {
            return new AddressProbe(address, resolved, "connections are refused");
        } catch (IOException failure) {
            return new AddressProbe(address, resolved, failure.toString());
        }
    }

    /** Whether somebody answers. */
    public boolean answers() {
        return problem.isEmpty();
    }

    /** Whether only programs on the machine itself mean that machine by the address. */
    public boolean isLoopback() {
        return !resolved.isEmpty()
                && resolved.stream().allMatch(ip -> ip.startsWith("127.") || ip.equals("0:0:0:0:0:0:0:1"));
    }
}
