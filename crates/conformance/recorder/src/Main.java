import com.fasterxml.jackson.databind.JsonNode;
import java.io.*;
import java.nio.file.*;
import java.util.*;

/** Plays scenarios side by side, each on a cluster of its own. lab.py starts it. */
public final class Main {
    private Main() { }

    /** Takes the release, the folders for the nodes' files and for the results, and then for each run its slot, its number and its scenario's file. */
    public static void main(String[] args) throws Exception {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly)));
        Release release = new Release(args[0]);
        Slots slots = new Slots((args.length - 3) / 3);
        List<Thread> threads = new ArrayList<>();
        for (int i = 3; i < args.length; i += 3) {
            int number = Integer.parseInt(args[i]), run = Integer.parseInt(args[i + 1]);
            JsonNode scenario = Recorder.JSON.readTree(new File(args[i + 2]));
            String id = scenario.get("id").asText();
            Slots.Slot slot = slots.new Slot(number, threads.size());
            threads.add(new Thread(() -> {
                try (slot) {
                    Cluster cluster = new Cluster(scenario, Path.of(args[1], "slot" + number), release, slot.firstPort());
                    new Recorder(scenario, cluster, Path.of(args[2], id), run).record(slot);
                } catch (Exception e) {
                    System.err.println(id + " failed:");
                    e.printStackTrace();
                }
            }, id));
        }
        threads.forEach(Thread::start);
        for (Thread thread : threads) thread.join();
        // The threads of clients and of ZooKeeper would keep the program running.
        System.exit(0);
    }
}
