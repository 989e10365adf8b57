//! Converts a Fluent pattern into a template for `fill`.

use fluent_syntax::ast::{Expression, InlineExpression, Pattern, PatternElement, Variant};

/// A text with numbered placeholders.
pub(crate) struct Template {
    /// As `fill` reads it: `{0}`, `{0|one|many}`.
    pub text: String,
    /// The indices of the variables that are printed, not just used to select a plural form.
    pub shown: Vec<usize>,
}

/// Converts `pattern` into a template. `variables` are in parameter order.
pub(crate) fn template(pattern: &Pattern<&str>, variables: &[&str]) -> Result<Template, String> {
    let mut template = Template { text: String::new(), shown: Vec::new() };
    template.add(pattern, variables)?;
    template.shown.sort_unstable();
    template.shown.dedup();
    Ok(template)
}

/// The variables of a text, in order of appearance.
pub(crate) fn variables<'a>(pattern: &Pattern<&'a str>) -> Vec<&'a str> {
    let mut found = Vec::new();
    for element in &pattern.elements {
        match element {
            PatternElement::Placeable { expression: Expression::Select { selector, variants } } => {
                found.extend(variable(selector));
                found.extend(variants.iter().flat_map(|variant| variables(&variant.value)));
            }
            PatternElement::Placeable { expression: Expression::Inline(inline) } => {
                found.extend(variable(inline));
            }
            PatternElement::TextElement { .. } => {}
        }
    }
    found
}

fn variable<'a>(expression: &InlineExpression<&'a str>) -> Option<&'a str> {
    match expression {
        InlineExpression::VariableReference { id } => Some(id.name),
        _ => None,
    }
}

impl Template {
    fn add(&mut self, pattern: &Pattern<&str>, variables: &[&str]) -> Result<(), String> {
        let place = |expression: &InlineExpression<&str>| {
            let name =
                variable(expression).ok_or("only variables such as { $count } are filled")?;
            let place = variables.iter().position(|known| *known == name);
            place.ok_or_else(|| format!("there is no ${name} in the English text"))
        };
        for element in &pattern.elements {
            match element {
                PatternElement::TextElement { value } if value.contains('\n') => {
                    return Err("a text stands on one line".to_owned());
                }
                PatternElement::TextElement { value } => self.text.push_str(value),
                PatternElement::Placeable { expression } => match expression {
                    Expression::Inline(InlineExpression::StringLiteral { value }) => {
                        self.text.push_str(value);
                    }
                    Expression::Inline(inline) => {
                        let place = place(inline)?;
                        self.text.push_str(&format!("{{{place}}}"));
                        self.shown.push(place);
                    }
                    Expression::Select { selector, variants } => {
                        self.text.push_str(&format!("{{{}", place(selector)?));
                        for variant in one_and_other(variants)? {
                            self.text.push('|');
                            let start = self.text.len();
                            self.add(&variant.value, variables)?;
                            if self.text[start..].contains('|') {
                                return Err("a variant has no | and no variants".to_owned());
                            }
                        }
                        self.text.push('}');
                    }
                },
            }
        }
        Ok(())
    }
}

/// The singular and plural variants, in that order.
fn one_and_other<'a, 'b>(
    variants: &'a [Variant<&'b str>],
) -> Result<[&'a Variant<&'b str>; 2], String> {
    use fluent_syntax::ast::VariantKey::Identifier;
    match variants {
        [one, other]
            if one.key == (Identifier { name: "one" })
                && other.key == (Identifier { name: "other" })
                && other.default =>
        {
            Ok([one, other])
        }
        _ => Err("the variants of a number are [one] and *[other]".to_owned()),
    }
}
