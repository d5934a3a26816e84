//! The macros that declare wire types. Nodes and clients share them, so each is read and written.

/// Declares public structs. A member with `?:` is an `Option`, which is left out if it is `None`.
macro_rules! structures {
    ($($(#[$meta:meta])* struct $name:ident {
        $($(#[$doc:meta])* $member:ident $(: $required:ty,)? $(?: $optional:ty,)?)*
    })*) => {$(
        #[derive(Clone, Debug, Default, PartialEq, serde::Serialize, serde::Deserialize)]
        #[serde(rename_all = "PascalCase")]
        $(#[$meta])*
        pub struct $name {$(
            $(#[$doc])*
            $(pub $member: $required,)?
            $(
                #[serde(skip_serializing_if = "Option::is_none")]
                pub $member: Option<$optional>,
            )?
        )*}

        #[cfg(test)]
        impl $crate::typescript::TypeScript for $name {
            fn expression(declarations: &mut $crate::typescript::TypeDeclarations) -> String {
                use $crate::typescript;
                let members = [$(typescript::member(
                    &[$(stringify!($doc)),*],
                    stringify!($member),
                    $("", &<$required>::expression(declarations),)?
                    $("?", &<$optional>::expression(declarations),)?
                )),*];
                let name = stringify!($name);
                let text = typescript::interface(&[$(stringify!($meta)),*], name, &members);
                declarations.insert(name, text);
                name.to_owned()
            }
        }
    )*};
}

/// Declares public enums, whose values are spelled like `in-flight`. The first is the default.
macro_rules! enumerations {
    ($($(#[$doc:meta])* enum $name:ident { $first:ident $(, $other:ident)* })*) => {$(
        $(#[$doc])*
        #[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
        #[derive(serde::Serialize, serde::Deserialize)]
        #[serde(rename_all = "kebab-case")]
        pub enum $name {
            #[default]
            $first,
            $($other,)*
        }

        #[cfg(test)]
        impl $crate::typescript::TypeScript for $name {
            fn expression(declarations: &mut $crate::typescript::TypeDeclarations) -> String {
                let (name, values) = (stringify!($name), [Self::$first, $(Self::$other),*]);
                let text = $crate::typescript::union(&[$(stringify!($doc)),*], name, &values);
                declarations.insert(name, text);
                name.to_owned()
            }
        }
    )*};
}

/// Declares the operations, each with its input and its output.
macro_rules! calls {
    ($($name:ident($input:ty) -> $output:ty;)*) => {
        api_wire::protocol::operations! {
            $($name { on_resource: false, has_result: true, members: &[] })*
        }

        #[cfg(test)]
        fn signatures(declarations: &mut typescript::TypeDeclarations) -> Vec<String> {
            use typescript::TypeScript;
            vec![$({
                let input = <$input>::expression(declarations);
                let both = format!("[{input}, {}]", <$output>::expression(declarations));
                typescript::member(&[], stringify!($name), "", &both)
            }),*]
        }
    };
}
