package millrace.flink;

import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A list of byte arrays in a local file. The file is unlinked, so a killed JVM leaves nothing. */
final class Spool implements Closeable {
    private final RandomAccessFile file;
    private final List<Long> offsets = new ArrayList<>(List.of(0L));

    Spool(Path path) throws IOException {
        file = new RandomAccessFile(path.toFile(), "rw");
        Files.delete(path);
    }

    void add(byte[] item) throws IOException {
        file.seek(bytes());
        file.write(item);
        offsets.add(file.getFilePointer());
    }

    byte[] get(int index) throws IOException {
        byte[] item = new byte[(int) (offsets.get(index + 1) - offsets.get(index))];
        file.seek(offsets.get(index));
        file.readFully(item);
        return item;
    }

    int size() {
        return offsets.size() - 1;
    }

    long bytes() {
        return offsets.get(size());
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
