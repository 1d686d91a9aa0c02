package tabletproof;

import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/** Generates the class that replaces Hadoop's S3 client, since the agent is compiled without Hadoop. */
final class StoreClass implements Opcodes {
    static final String NAME = "org/apache/hadoop/fs/s3a/S3AFileSystem";
    private static final String PARENT = "org/apache/hadoop/fs/FileSystem";
    /** Each calls the method of that name in {@link Store}. `~` stands for Hadoop's package. */
    private static final String[] METHODS = {"initialize(Ljava/net/URI;L~conf/Configuration;)V", "getUri()Ljava/net/URI;",
        "getWorkingDirectory()L~fs/Path;", "getFileStatus(L~fs/Path;)L~fs/FileStatus;",
        "listStatus(L~fs/Path;)[L~fs/FileStatus;", "open(L~fs/Path;I)L~fs/FSDataInputStream;",
        "create(L~fs/Path;L~fs/permission/FsPermission;ZISJL~util/Progressable;)L~fs/FSDataOutputStream;",
        "mkdirs(L~fs/Path;L~fs/permission/FsPermission;)Z", "delete(L~fs/Path;Z)Z", "rename(L~fs/Path;L~fs/Path;)Z"};

    private StoreClass() {}

    static byte[] bytes() {
        ClassWriter type = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        type.visit(V1_8, ACC_PUBLIC, NAME, null, PARENT, null);
        addConstructor(type);
        for (String method : METHODS) {
            int end = method.indexOf('(');
            addMethod(type, method.substring(0, end), method.substring(end).replace("~", "org/apache/hadoop/"));
        }
        return type.toByteArray();
    }

    private static void addConstructor(ClassWriter type) {
        MethodVisitor code = type.visitMethod(ACC_PUBLIC, "<init>", "()V", null, null);
        code.visitVarInsn(ALOAD, 0);
        code.visitMethodInsn(INVOKESPECIAL, PARENT, "<init>", "()V", false);
        code.visitInsn(RETURN);
        code.visitMaxs(0, 0);
    }

    private static void addMethod(ClassWriter type, String name, String descriptor) {
        MethodVisitor code = type.visitMethod(ACC_PUBLIC, name, descriptor, null, null);
        MethodRewriter.delegate(code, Hooks.handler(Store.class, name));
        Type result = Type.getReturnType(descriptor);
        if (result.getOpcode(IRETURN) == ARETURN) {
            code.visitTypeInsn(CHECKCAST, result.getInternalName());
        }
        code.visitInsn(result.getOpcode(IRETURN));
        code.visitMaxs(0, 0);
    }
}
