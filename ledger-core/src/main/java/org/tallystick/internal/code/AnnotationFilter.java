package org.tallystick.internal.code;

import org.objectweb.asm.AnnotationVisitor;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/**
 * Removes what reflection reads from an annotation type: its default values, and annotations such as {@code @Retention}. Both
 * can name further annotation types, which reflection would follow by recursion through any number of classes. Nodes read
 * only the core's annotations.
 */
final class AnnotationFilter extends ClassVisitor {
    AnnotationFilter(ClassVisitor next) {
        super(Opcodes.ASM9, next);
    }

    @Override
    public AnnotationVisitor visitAnnotation(String descriptor, boolean visible) {
        return ClassNames.isOfCore(Type.getType(descriptor).getClassName())
                ? super.visitAnnotation(descriptor, visible)
                : null;
    }

    @Override
    public MethodVisitor visitMethod(int access, String name, String descriptor, String signature, String[] thrown) {
        return new MethodVisitor(api, super.visitMethod(access, name, descriptor, signature, thrown)) {
            @Override
            public AnnotationVisitor visitAnnotationDefault() {
                return null;
            }
        };
    }
}
