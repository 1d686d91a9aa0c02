// H2 as the commands of store.yaml. A write is acknowledged after CHECKPOINT SYNC, which syncs the file.
import java.sql.*;
import java.util.Scanner;

public class Store {
  public static void main(String[] args) throws Exception {
    String url = "jdbc:h2:" + System.getenv("DATA") + "/db;FILE_LOCK=FS;TRACE_LEVEL_FILE=0";
    Statement sql = DriverManager.getConnection(url).createStatement();
    sql.execute("CREATE TABLE IF NOT EXISTS ids (id VARCHAR(20) PRIMARY KEY, v VARCHAR(9000))");
    if (args[0].equals("read"))
      for (ResultSet rows = sql.executeQuery("SELECT id || ' ' || v FROM ids"); rows.next(); )
        System.out.println(rows.getString(1));
    else
      for (Scanner input = new Scanner(System.in); input.hasNext(); ) {
        String id = input.next();
        try {
          sql.execute("INSERT INTO ids VALUES ('" + id + "', '" + input.next() + "'); CHECKPOINT SYNC");
          System.out.println(id);
        } catch (SQLException error) {
          System.out.println(id + " failed with error " + error.getErrorCode());
        }
      }
  }
}
