import java.util.concurrent.*;

/** Keeps clusters from disturbing each other. A start takes all of a processor and playing little, so all start before any plays. */
final class Slots {
    private static final int STAGGER_MS = 900, PROCESSORS = Runtime.getRuntime().availableProcessors();
    private final Semaphore starts = new Semaphore(PROCESSORS);
    private final Phaser together;

    Slots(int count) { together = new Phaser(count); }

    final class Slot implements AutoCloseable {
        private final int number, index;

        /** `number` chooses the ports, and `index` is its place among the slots in use. */
        Slot(int number, int index) {
            this.number = number;
            this.index = index;
        }

        int firstPort() { return 20000 + 1000 * number; }

        /** Returns when every cluster has started. */
        void start(Task task) throws Exception { inTurn(task, 1); }

        /** The same, one cluster at a time: a follower that is slow to make its first fetch leaves the ISR. */
        void startAlone(Task task) throws Exception { inTurn(task, PROCESSORS); }

        private void inTurn(Task task, int processors) throws Exception {
            starts.acquire(processors);
            try {
                task.run();
            } finally {
                starts.release(processors);
            }
            together.arriveAndAwaitAdvance();
        }

        /** First requests load many classes, so the clusters don't all get theirs in one instant. */
        void stagger() throws InterruptedException { Thread.sleep((long) STAGGER_MS * index); }

        @Override
        public void close() { together.arriveAndDeregister(); }
    }
}
